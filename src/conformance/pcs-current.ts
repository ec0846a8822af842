import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { matches, type PcsFailure, type PcsRecord, replay } from './pcs';
import { simulatedAgents } from './pcs-agents';
import type { ConformanceOptions, ConformanceResult } from './recording';

interface Recording {
  readonly records: readonly PcsRecord[];
  readonly blobs: Readonly<Record<string, string>>;
}

/** What an agent's own validation says depends on the programs and interfaces of the machine that runs it. */
const withoutAgentOutput = (stderr: string) =>
  stderr.replace(/Warning: Validation result from agent:\n( {2}.*\n)*/g, '');

/** Replays one of the recordings of Debian 13's tools with the `current` tool set and the simulator's own agents. */
export function currentPcsRunner(name: 'pcs-course' | 'pcs-admin' | 'pcs-resources') {
  return async (data: string, { filter }: ConformanceOptions): Promise<ConformanceResult> => {
    const text = brotliDecompressSync(readFileSync(join(data, `${name}.json.br`))).toString('utf8');
    const { records, blobs } = JSON.parse(text) as Recording;
    const agents = await simulatedAgents('current');
    const chosen = records.filter((record) => matches(record, filter));
    const failures: PcsFailure[] = [];
    for (const record of chosen) {
      const failure = await replay(record, blobs, agents, 'current', withoutAgentOutput);
      if (failure) failures.push(failure);
    }
    return { area: `${name}-current`, passed: chosen.length - failures.length, total: chosen.length, failures };
  };
}
