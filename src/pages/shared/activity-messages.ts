import type { Catalog } from '../../text/translated';

const en = {
  day: (number: number) => `Day ${number}`,
  kinds: { chapter: 'Chapter', lab: 'Lab', drills: 'Drill' },
};

const ko: typeof en = {
  day: (number) => `${number}일차`,
  kinds: { chapter: '장', lab: '실습', drills: '드릴' },
};

export const activityMessages: Catalog<typeof en> = { en, ko };
