import { say } from '../../../text/mistake';

export const REQUIREMENTS = {
  notSaid: (words: string) =>
    say({
      ko: [`본문에 없는 구절입니다: ${words}`, '본문을 그대로 인용하거나 본문에 이 조건을 씁니다.'],
      en: [`no text of the lab says: ${words}`, 'quote the text exactly, or add the requirement to it'],
    }),
  notInScript: (text: string, file: string) =>
    say({
      ko: [`${file}에 이 글이 들어 있는 단계가 없습니다: ${text}`, '스크립트에서 그대로 복사합니다.'],
      en: [`no step of ${file} contains: ${text}`, 'copy it from the script'],
    }),
  unnoticed: (id: string, words: string) =>
    say({
      ko: [`"${words}" 조건을 어겨도 ${id} 항목을 통과합니다.`, '검사를 추가하거나 본문을 권고로 바꿉니다.'],
      en: [`${id} accepts an attempt that overlooks "${words}"`, 'add a check, or reword the sentence as advice'],
    }),
  neverTried: (trial: string, goal: string) =>
    say({
      ko: [`${trial} 시험에 앞서 ${goal} 목표를 이루지 못합니다.`, '그 목표를 지정하거나 풀이를 덜 바꿉니다.'],
      en: [`the attempt misses the goal ${goal} before ${trial} is tried`, 'name that goal, or change less'],
    }),
};
