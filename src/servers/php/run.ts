import { notSimulated } from '../../kernel/support';
import { readFileIfThere } from '../../machine/files';
import { globFiles } from '../../shell/fnmatch';
import type { Machine } from '../../world/machine';
import { StalledError } from '../sql/errors';
import { wordpress } from '../wordpress/wordpress';
import { mysqli } from './mysqli';
import { pgsql } from './pgsql';
import { Exit, type Script } from './script';
import { standard } from './standard';
import { compile } from './statement';
import { PhpError } from './value';

/** The `name = value` lines of the files that a pattern names. */
export function iniLines(machine: Machine, pattern: string): [string, string][] {
  const text = globFiles(machine, pattern)
    .map((path) => readFileIfThere(machine, path))
    .join('\n');
  return [...text.matchAll(/^[ \t]*([\w.]+)[ \t]*=[ \t]*"?([^";\n]*)/gm)].map(([, name = '', value = '']) => [
    name,
    value.trim(),
  ]);
}

function configure(script: Script): void {
  for (const [name, value] of ['/etc/php.ini', '/etc/php.d/*.ini'].flatMap((files) =>
    iniLines(script.machine, files),
  )) {
    if (name === 'extension') script.extensions.add(value.replace(/\.so$/, ''));
    else script.settings.set(name, value);
  }
  const functions = {
    ...standard,
    ...(script.extensions.has('mysqli') ? mysqli() : {}),
    ...(script.extensions.has('pgsql') ? pgsql() : {}),
    quorate_wordpress: wordpress,
  };
  for (const [name, each] of Object.entries(functions)) script.functions.set(name, each);
}

/** A script takes no simulated time. One that would wait for its database ends at once as Apache ends it after a minute. */
function giveUp(script: Script): void {
  script.report('Fatal error', notSimulated('waiting for a database that does not answer'));
  script.exitStatus = 255;
  script.status = 504;
  if (script.request) script.output = '';
}

/** Runs a source, or only reads it. What comes of it stands in the script. */
export function runPhp(script: Script, file: string, source: string, onlyReads = false): void {
  configure(script);
  script.file = file;
  try {
    const run = compile(source);
    if (!onlyReads) run(script);
  } catch (caught) {
    if (caught instanceof Exit) return;
    if (caught instanceof StalledError) {
      giveUp(script);
      return;
    }

    // Brackets without end use up the stack.
    const error = caught instanceof RangeError ? new PhpError('memory exhausted') : caught;
    if (!(error instanceof PhpError)) throw error;
    script.line = error.line ?? script.line;
    script.report(error.level, error.message);
    script.exitStatus = 255;
    if (!script.displaysErrors) script.status = 500;
  }
}
