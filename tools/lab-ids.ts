import { existsSync, readFileSync } from 'node:fs';
import { hasSteps } from '../src/lab/steps/outline';
import { listFolder } from './folders';

const yamlOf = (id: string) => `labs/${id}/lab.yaml`;

function idsOf(isWanted: (yaml: string) => boolean): string[] {
  return listFolder('labs').filter((id) => existsSync(yamlOf(id)) && isWanted(readFileSync(yamlOf(id), 'utf8')));
}

/** The course's labs that have machines of their own, in alphabetical order. */
export const labIds = (): string[] => idsOf((yaml) => !hasSteps(yaml));

export const steppedLabIds = (): string[] => idsOf(hasSteps);
