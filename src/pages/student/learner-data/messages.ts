import type { Catalog } from '../../../text/translated';

export const learnerDataMessages: Catalog<{ readonly full: string }> = {
  en: {
    full: 'This browser has no room to put the last student’s progress aside, so nothing was changed. Free some disk space, or use another browser.',
  },
  ko: {
    full: '이 브라우저에 이전 학생의 진도를 보관할 공간이 없어 아무것도 바꾸지 않았습니다. 디스크 공간을 확보하거나 다른 브라우저를 사용하십시오.',
  },
};
