import { parseArgs } from 'node:util';
import type { ToolSetName } from '../../src/world/tool-set';
import { Interrupted } from './sandbox';

/** Runs one of the recorder's commands, which all take `--tools` and at least one operand. */
export async function runCommand(usage: string, main: (operands: string[], tools: ToolSetName) => Promise<void>) {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { tools: { type: 'string', default: 'course' }, help: { type: 'boolean', short: 'h' } },
    });
    const help = `Usage: ${usage} [--tools course|current]\nSee docs/contributors/recording.md.`;
    if (values.help) return console.log(help);
    if (positionals.length === 0 || (values.tools !== 'course' && values.tools !== 'current')) throw new Error(help);

    await main(positionals, values.tools);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = error instanceof Interrupted ? error.status : 2;
  }
}
