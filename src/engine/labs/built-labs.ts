import { labs, read } from 'virtual:labs';
import type { LabCatalogue } from '../ports';
import { labCatalogue } from './catalogue';

/** The labs that the page was built with. */
export const builtLabs = (): LabCatalogue => labCatalogue(labs, read);
