import type { LabFiles } from '../lab/format/files';
import { BLANK_TITLE } from '../lab/format/languages';
import { yamlText } from './lab-yaml';

/** The files of a new lab without goals. */
export function blankLab(world = 'ready', machines = ['node1', 'node2', 'node3', 'node4'], id = 'my-lab'): LabFiles {
  const title = BLANK_TITLE;
  return {
    'lab.yaml': `${yamlText({ id, title, world, machines })}\ngoals: []\n`,
    'ko.md': `# ${title.ko}\n`,
    'en.md': `# ${title.en}\n`,
    'solution.sh': '',
  };
}
