import { labs, read } from 'virtual:labs';
import type { LabCatalogue } from '../ports';
import { labCatalogue } from './catalogue';

/** The labs that the page was built with. */
export function builtLabs(): LabCatalogue {
  // Nearly every visit opens a lab, so its code downloads while the world is being set up. Its user reports a failure.
  import('./lab-registry').catch(() => {});
  return labCatalogue(labs, read);
}
