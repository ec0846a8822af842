import type { FrameLocator, Page } from '@playwright/test';

const goal = (file: string) => `
  - id: ${file}
    text: Create the file ${file}
    checks: [{probe: {machine: node1, run: test -f /root/${file}}, otherwise: The file ${file} is missing.}]`;

/** An exam that starts and is graded in a moment. */
export const EXAM = {
  'lab.yaml': `id: three-files
title: Three files
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
minutes: 30
gradeAfterRestart: true
passMark: 60
goals:${['one', 'two', 'three'].map(goal).join('')}
`,
  'en.md': 'Create three files.\n',
  'ko.md': '파일 세 개를 만드십시오.\n',
  'solution.sh': 'node1# touch one two three\n',
};

export async function secondsLeft(page: Page | FrameLocator): Promise<number> {
  const shown = await page.locator('.lab-header .time-left b').innerText();
  const [minutes = 0, seconds = 0] = shown.split(':').map(Number);
  return 60 * minutes + seconds;
}
