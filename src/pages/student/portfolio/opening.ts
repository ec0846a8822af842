import { create } from 'zustand';
import type { WorkSource } from '../../../engine/persistence/restore-backup';
import type { PortfolioDefect } from '../../../engine/portfolio/file';
import type { MergedLab } from '../../../engine/portfolio/merge';
import { studentSeed } from '../../../lab/format/variables';
import { bytesOf } from '../../shared/files/read-file';
import { showError } from '../../shared/state/actions';
import { prepareWorld } from '../../shared/state/entry';
import { hasJoinedClass } from '../classroom/classroom';
import { useName } from '../classroom/name';
import { navigate } from '../pages';
import { whileOpeningWork } from './being-opened';
import { askPortfolio, mergeWork } from './work';

export type Opening =
  | { readonly step: 'busy' }
  | { readonly step: 'refused'; readonly defect: PortfolioDefect | 'classmate' }
  | { readonly step: 'other-name'; readonly bytes: Uint8Array; readonly name: string }
  | {
      readonly step: 'merged';
      readonly source: WorkSource;
      readonly bytes: Uint8Array;
      readonly labs: readonly MergedLab[];
    };

/** How far opening a file of all work has come. */
export const useOpening = create<{ opening: Opening | null }>()(() => ({ opening: null }));

const advance = (next: () => Promise<Opening>): Promise<void> =>
  whileOpeningWork(async () => {
    useOpening.setState({ opening: { step: 'busy' } });
    useOpening.setState({ opening: (await next().catch(showError)) ?? null });
  });

async function merged(bytes: Uint8Array): Promise<Opening> {
  const labs = await mergeWork(bytes, 'file');
  return typeof labs === 'string' ? { step: 'refused', defect: labs } : { step: 'merged', source: 'file', bytes, labs };
}

export function openWorkFile(chosen: File): Promise<void> {
  navigate('#skills');
  return advance(async () => {
    const bytes = await bytesOf(chosen);
    const file = await askPortfolio('inspect', bytes);
    if (typeof file === 'string') return { step: 'refused', defect: file };
    const names = [file.name, useName.getState().name].filter((name) => name.trim());
    if (new Set(names.map(studentSeed)).size <= 1) return merged(bytes);
    // A member of a class can't take the file's name.
    return hasJoinedClass() ? { step: 'refused', defect: 'classmate' } : { step: 'other-name', bytes, name: file.name };
  });
}

export const mergeAnyway = (bytes: Uint8Array) => advance(() => merged(bytes));

export const takeFromFile = (opening: Extract<Opening, { step: 'merged' }>, lab: string) =>
  advance(async () => {
    const taken = await prepareWorld(() => askPortfolio('take', opening.bytes, lab, opening.source), 'file');
    return { ...opening, labs: opening.labs.map((each) => (each.lab === lab ? taken : each)) };
  });
