import { afterAll, vi } from 'vitest';

// An engine loads its views in the background. Vitest fails the run if such an import outlives its test file.
afterAll(() => vi.dynamicImportSettled());
