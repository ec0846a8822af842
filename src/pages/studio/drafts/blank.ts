import type { LabFiles } from '../../../lab/format/files';
import { LAB_FORMAT } from '../../../lab/format/schema';
import { yamlText } from '../lab-yaml';

export const FIRST_ID = 'my-lab';

/** The files of a new lab without goals. */
export function blankLab(world = 'ready', machines = ['node1', 'node2', 'node3', 'node4']): LabFiles {
  const title = { ko: '새 실습', en: 'A new lab' };
  return {
    'lab.yaml': `${yamlText({ id: FIRST_ID, format: LAB_FORMAT, title, world, machines })}\ngoals: []\n`,
    'ko.md': `# ${title.ko}\n`,
    'en.md': `# ${title.en}\n`,
    'solution.sh': '',
  };
}
