import { parse } from 'yaml';
import * as z from 'zod/mini';
import source from '../../content/course/glossary.yaml?raw';
import { type Term, termSchema } from './schema';

export const GLOSSARY: readonly Term[] = z.array(termSchema).parse(parse(source));
