import { readCommandLine, textOf } from '../../../shell/bash/command-line';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { Lab } from '../../format/model';
import { type Edit, edited, type Mutant } from './mutant';
import { wordsOfTask } from './task';

const DEFINITION =
  /(?:^pcs (?:resource create|stonith create|resource group add|acl role create) | --group[ =]| id=)([A-Za-z_][\w.-]*)(?= |$)/g;

const clusterCommands = ({ command }: ScriptStep) =>
  readCommandLine(command).commands.filter(([name]) => /^(pcs|crm_\w+|stonith_admin)$/.test(name?.text ?? ''));

function renamings(step: ScriptStep, id: string, renamed: string): Edit[] {
  return clusterCommands(step).flatMap((words) =>
    words.flatMap((word, at) => {
      // An id may be spelt like a subcommand or an agent.
      if (words[0]?.text === 'pcs' && (at < 3 || (at === 4 && words[2]?.text === 'create'))) return [];
      const [, option = '', name, suffix = ''] = /^(id=|--[\w-]+=)?(.*?)(-clone)?$/s.exec(word.text) ?? [];
      return name === id ? { ...word, text: option + renamed + suffix } : [];
    }),
  );
}

/** A loop, a variable or a nested script may spell an id where no renaming finds it. */
const mayCompute = ({ command }: ScriptStep, id: string) =>
  /\b(pcs|crm_\w+) [^;\n]*[${]|\b(bash|sh|su|xargs) .*\b(pcs|crm_\w+) /s.test(command) &&
  command.includes(id.slice(0, -1));

/** The solution with another name for each id that it defines, unless the lab prescribes it or the start has it. */
export function renamedIds(lab: Lab, steps: readonly ScriptStep[], existing: ReadonlySet<string>): Mutant[] {
  const kept = new Set([...wordsOfTask(lab), ...existing]);
  return steps.flatMap((step, at) =>
    clusterCommands(step)
      .flatMap((words) => [...textOf(words).matchAll(DEFINITION)])
      .flatMap(([, id = '']) => {
        if (kept.has(id) || kept.has(`${id}-clone`)) return [];
        if (steps.some((each) => mayCompute(each, id))) return [];

        kept.add(id);
        const renamed = `my-${id}`;
        const rest = steps.slice(at).map((later) => edited(later, renamings(later, id, renamed)));
        return { change: `${id} → ${renamed}`, at, steps: rest };
      }),
  );
}
