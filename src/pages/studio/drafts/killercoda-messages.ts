import { say } from '../../../text/mistake';

export const NOT_DONE = { ko: '이 단계가 아직 끝나지 않았습니다.', en: "This step isn't done yet." };

export const unreadableScenario = (what: string) =>
  say({
    ko: [`시나리오를 읽을 수 없습니다: ${what}`, '이 파일을 고치고, 여기에 적힌 파일을 모두 함께 가져옵니다.'],
    en: [`the scenario can't be read: ${what}`, 'correct this file, and import it with all the files that it names'],
  });
