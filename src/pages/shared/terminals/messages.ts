import type { Catalog } from '../../../text/translated';

const en = {
  password: 'You typed Hangul in this password. If you didn’t mean to, switch to English and type it again.',
  vi: 'Your keyboard is in Hangul mode. Switch to English to give vi a command.',
};

const ko: typeof en = {
  password: '암호에 한글이 입력되었습니다. 실수라면 한/영 키를 누르고 처음부터 다시 입력하십시오.',
  vi: '한글 입력 상태입니다. vi 명령을 쓰려면 한/영 키를 누르십시오.',
};

export const keyboardMessages: Catalog<typeof en> = { en, ko };

const searchEn = {
  title: 'Find in the terminal',
  none: 'No results',
  position: (at: number, count: number) => `${at} of ${count}`,
  many: (count: number) => `${count} or more`,
  older: 'Earlier match (Enter)',
  newer: 'Later match (Shift+Enter)',
  close: 'Close (Esc)',
};

const searchKo: typeof searchEn = {
  title: '터미널에서 찾기',
  none: '결과 없음',
  position: (at, count) => `${count}개 중 ${at}`,
  many: (count) => `${count}개 이상`,
  older: '이전 결과(Enter)',
  newer: '다음 결과(Shift+Enter)',
  close: '닫기(Esc)',
};

export const searchMessages: Catalog<typeof searchEn> = { en: searchEn, ko: searchKo };
