/** What was done on the recorded machines without being recorded. The recorder's scenarios say so, or the recorded output shows it. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

interface SetupCommand {
  readonly on: string;
  readonly run: string;
}

/** The content of `RECORDING.setup.yaml`. */
export interface Setup {
  /** In a cluster recording: what the nodes had installed beyond the usual. */
  readonly packages?: string[];
  /** Brings the machines into the state in which the recording starts. */
  readonly start?: readonly SetupCommand[];
  /** Replay aid: commands to run before a step, by the step's line in the recording. */
  readonly before?: Readonly<Record<number, readonly SetupCommand[]>>;
  /** Replay aid of a cluster recording: the load average of a recording machine that was busy. */
  readonly load?: number;
  /** In a cluster recording: the power controller left a node off that was told to reboot. */
  readonly rebootStaysOff?: boolean;
}

const BUNDLED = import.meta.glob<string>('./setups/*.setup.yaml', { query: '?raw', import: 'default', eager: true });

/** The set-up file beside a recording, or else the one of that name in `setups/`. */
export function readSetup(data: string, recording: string): Setup {
  const name = `${recording}.setup.yaml`;
  const text = existsSync(join(data, name)) ? readFileSync(join(data, name), 'utf8') : BUNDLED[`./setups/${name}`];
  return (parse(text ?? '') as Setup | null) ?? {};
}
