import { blankLab } from '../../../authoring/blank';
import type { LabFiles } from '../../../lab/format/files';
import { newKey } from './draft-store';

/** Courses and results know a lab by its id, so no two new labs may share one, even if different authors made them. */
export const newLabId = (): string => `lab-${newKey().slice(-6)}`;

export const newLab = (): LabFiles => blankLab(undefined, undefined, newLabId());
