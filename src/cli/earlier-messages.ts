import type { Catalog } from '../text/translated';

const en = {
  keeps: (file: string) => `${file} keeps behaviour of an earlier release:`,
  addFlag: 'Add --current-behaviour to run it like a new world.',
  saveAgain: 'To drop it, save the file again with quorate run --current-behaviour --save.',
};

const ko: typeof en = {
  keeps: (file) => `${file}에는 이전 릴리스의 동작이 남아 있습니다.`,
  addFlag: '현재 동작을 사용하려면 --current-behaviour 옵션을 추가하십시오.',
  saveAgain: '현재 동작을 사용하려면 quorate run --current-behaviour --save 명령으로 파일을 다시 저장하십시오.',
};

export const earlierMessages: Catalog<typeof en> = { en, ko };
