import { expect, test } from 'vitest';
import type { LabFiles } from '../format/files';
import { BLANK_TITLE, shownTitle } from '../format/languages';
import { readLab } from '../format/read-lab';
import { TEMPLATES } from '../format/templates';
import { checkLab } from './check';
import { untouchedTranslations } from './translations';

const template = TEMPLATES.find(({ name }) => name === 'small')!.files('tiny');
const TASK = '# No second outage\n\nGive all resources a stickiness.\n';

test.each<[string, LabFiles]>([
  ['an empty lab', { ...template, 'en.md': TASK, 'ko.md': `# ${BLANK_TITLE.ko}\n` }],
  ['a template', { ...template, 'en.md': TASK }],
])('the untouched text of %s is warned of, and students see the task', async (_, files) => {
  expect(readLab(null, files).text.ko).toBe(TASK);
  const { holds, warnings } = await checkLab(files, { find: () => Promise.reject(), only: ['nothing'] });
  expect([holds, warnings.map(({ problems }) => problems[0]?.file)]).toEqual([true, ['ko.md']]);
});

test("a template's translation outlasts a small edit", () => {
  expect(untouchedTranslations({ ...template, 'en.md': `${template['en.md']}Good luck.` })).toEqual([]);
});

test('an untouched title gives way to the written one', () => {
  expect(shownTitle({ ...BLANK_TITLE, en: 'Mine' }).ko).toBe('Mine');
  expect(shownTitle(BLANK_TITLE)).toEqual(BLANK_TITLE);
});
