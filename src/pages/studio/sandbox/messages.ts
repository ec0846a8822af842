import type { Catalog } from '../../../text/translated';

const en = {
  notRunning: 'The machine is not running.',
  remarks: {
    failed: 'This failed:',
    looked: 'This changed nothing:',
    differs: 'This fails in a script. Rewrite it so that it needs no terminal:',
    impossible: 'This fault can’t be injected at this point of the script, so it is left out:',
    tried: 'Tried on the finished solution. Press Propose goals to make a test of it:',
  },
};

const ko: typeof en = {
  notRunning: '머신이 켜져 있지 않습니다.',
  remarks: {
    failed: '실패한 명령입니다:',
    looked: '아무것도 바꾸지 않은 명령입니다:',
    differs: '스크립트에서는 실패합니다. 터미널 없이 실행되는 형태로 고치십시오:',
    impossible: '스크립트의 이 지점에서는 주입할 수 없어서 제외한 장애입니다:',
    tried: '풀이를 마친 뒤에 시험한 장애입니다. 테스트로 만들려면 목표 제안을 누르십시오:',
  },
};

/** Comments in recorded scripts, and the results of the tester. */
export const sandboxMessages: Catalog<typeof en> = { en, ko };
