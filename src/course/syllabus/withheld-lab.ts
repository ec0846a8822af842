import type { LabFiles } from '../../lab/format/files';
import type { Summary } from './model';

const MARKER = 'withheld-by-server';

/** Stands in for an exam whose files come only with a sitting. It has just what a list of activities shows. */
export const withheldLab = (summary: Summary): LabFiles => ({ 'lab.yaml': JSON.stringify(summary), [MARKER]: '' });

export const isWithheldLab = (files: LabFiles): boolean => MARKER in files && Object.keys(files).length === 2;
