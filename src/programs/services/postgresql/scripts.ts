import { PostgresError } from '../../../servers/postgresql/error';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList, type ParsedArgs } from '../../kit/options';
import { programName } from '../../kit/program';
import { Client, CONNECTING, identifier, loginOf, postgresTool } from './client';

// The programs that send one statement, or none.

export const COMMON = [...optionList('-e, --echo  show the statement'), ...CONNECTING];
const DROPPING = [...optionList("--if-exists  no error where it isn't there"), ...COMMON];

export async function send(process: Process, given: ParsedArgs, sql: string, what: string): Promise<void> {
  const client = await Client.open(
    process,
    given,
    loginOf(process, given, given.operands[0] === 'postgres' ? 'template1' : 'postgres'),
  );
  if (given.has('echo')) await process.stdout.write(`${sql};\n`);
  try {
    await client.query(sql);
  } catch (error) {
    throw error instanceof PostgresError ? new PostgresError(`${what} failed: ${error.message}`) : error;
  }
}

export const dropping = (kind: string, operand: string, what: (name: string) => string) =>
  postgresTool(operand, DROPPING, (process, given) => {
    const name =
      given.operands[0] ??
      refuse(`${programName(process)}: error: missing required argument ${kind.toLowerCase()} name`);
    return send(
      process,
      given,
      `DROP ${kind} ${given.has('if-exists') ? 'IF EXISTS ' : ''}${identifier(name)}`,
      what(name),
    );
  });
