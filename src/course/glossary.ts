import * as z from 'zod/mini';
import source from '../../content/course/glossary.yaml?data';
import { type Term, termSchema } from './schema';

export const GLOSSARY: readonly Term[] = z.array(termSchema).parse(source);
