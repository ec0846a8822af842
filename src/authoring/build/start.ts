/** The part of a lab that an exercise's front matter states. */

import type { LabFiles } from '../../lab/format/files';
import { readSite } from '../../lab/format/site/read-site';
import type { Settings } from '../explicit/model';
import { yamlText } from '../lab-yaml';

/** Throws LabError. */
export const siteOf = ({ site }: Settings) => site && readSite(yamlText(site), 'topology');

export const startFields = (settings: Settings) => ({ world: settings.world ?? 'ready', topology: siteOf(settings) });

export const startFiles = (settings: Settings): LabFiles => ({
  'lab.yaml': yamlText(startFields(settings)),
  ...(settings.before && { 'before.sh': settings.before }),
});
