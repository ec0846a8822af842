import type { Catalog } from '../../../text/translated';

const en = { closed: 'Practice, the course and solutions are closed until your exam ends.' };
const ko: typeof en = { closed: '시험이 끝날 때까지 연습, 과정, 풀이는 열 수 없습니다.' };

export const closedMessages: Catalog<typeof en> = { en, ko };
