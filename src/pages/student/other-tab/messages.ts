import type { Catalog } from '../../../text/translated';

const en = {
  title: 'Quorate is open in another tab',
  text: 'Only one tab at a time can run your machines. If you work here, the other tab saves its work and ends its running commands.',
  workHere: 'Work here',
  waiting: 'Waiting for the other tab… If nothing happens, save any unsaved work there and close it.',
};

const ko: typeof en = {
  title: '다른 탭에 Quorate가 열려 있습니다',
  text: '머신은 한 번에 한 탭에서만 실행할 수 있습니다. 여기서 작업하면 다른 탭은 작업을 저장하고 실행 중인 명령을 끝냅니다.',
  workHere: '여기서 작업하기',
  waiting: '다른 탭을 기다리는 중입니다… 계속 응답이 없으면 그 탭에서 작업을 저장한 뒤 탭을 닫으십시오.',
};

export const otherTabMessages: Catalog<typeof en> = { en, ko };
