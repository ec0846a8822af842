import type { BuiltLab } from '../../../authoring/build/build-lab';
import { useNotebook } from './context';

/** Null while the lab is that of an earlier text. */
export const useCurrentLab = (): BuiltLab | null => useNotebook(({ stage, lab }) => (stage === 'done' ? lab : null));
