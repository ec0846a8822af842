import { LAB_FORMAT } from '../../../lab/format/features';
import type { LabFiles } from '../../../lab/format/files';
import { inBoth } from '../../../text/translated';
import { yamlText } from '../lab-yaml';
import { blankMessages } from './blank-messages';

export const FIRST_ID = 'my-lab';

/** The files of a new lab without goals. */
export function blankLab(world = 'ready', machines = ['node1', 'node2', 'node3', 'node4']): LabFiles {
  const title = inBoth((language) => blankMessages[language].title);
  return {
    'lab.yaml': `${yamlText({ id: FIRST_ID, format: LAB_FORMAT, title, world, machines })}\ngoals: []\n`,
    'ko.md': `# ${title.ko}\n`,
    'en.md': `# ${title.en}\n`,
    'solution.sh': '',
  };
}
