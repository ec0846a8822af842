import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** Other projects' test data and the course's commands can't be in the repository: see docs/contributors/testing.md. */
const SETTING = 'QUORATE_EXTERNAL_DATA';

export const externalPath = (path: string): string => resolve(process.env[SETTING] ?? '', path);

/** Why a check of these parts of the external data cannot run, if it cannot. */
export function whyMissing(...paths: string[]): string | undefined {
  if (!process.env[SETTING]) return `it needs external data, and ${SETTING} is not set`;
  const missing = paths.find((path) => !existsSync(externalPath(path)));
  return missing && `the folder that ${SETTING} names has no ${missing}`;
}

/** The folders that checks may read. Some may be missing. */
export const externalFolders = (): string[] =>
  process.env[SETTING] ? ['conformance', 'conformance-2', 'course'].map(externalPath) : [];
