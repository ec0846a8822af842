import type { Catalog } from '../../text/translated';

const en = {
  day: (number: number) => `Day ${number}`,
  kinds: { chapter: 'Chapter', lab: 'Lab', task: 'Task', drill: 'Drill', exam: 'Exam' },
};

const ko: typeof en = {
  day: (number) => `${number}일차`,
  kinds: { chapter: '장', lab: '실습', task: '과제', drill: '드릴', exam: '시험' },
};

export const activityMessages: Catalog<typeof en> = { en, ko };
