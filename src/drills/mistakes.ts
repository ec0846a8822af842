/** The messages for mistakes in a drill's cause, set or link. */
import { say } from '../text/mistake';

export const CAUSES = {
  name: (id: string) =>
    say({
      ko: [`원인의 이름으로 쓸 수 없습니다: ${id}`, '파일 이름에 영문 소문자, 숫자, 하이픈을 씁니다.'],
      en: [`a cause can't be called ${id}`, 'name the file with lower-case letters, digits and hyphens'],
    }),
  taken: (id: string) =>
    say({
      ko: [`이미 있는 원인입니다: ${id}`, '파일 이름을 바꿉니다.'],
      en: [`there is already a cause ${id}`, 'rename the file'],
    }),
  code: (code: string) =>
    say({
      ko: [
        `없는 드릴입니다: ${code}`,
        '링크가 잘리지 않았는지 확인합니다. 더 새로운 릴리스에서 만든 링크일 수도 있습니다.',
      ],
      en: [`there is no drill ${code}`, 'check that the link is whole; it may also come from a later release'],
    }),
  set: () =>
    say({
      ko: ['드릴 세트를 읽을 수 없습니다.', '세트를 만든 Quorate 릴리스나 그보다 새로운 릴리스에서 엽니다.'],
      en: ["this set of drills can't be read", 'open it in the release of Quorate that made it, or a later one'],
    }),
  harmless: () =>
    say({
      ko: ['이 원인은 아무 문제도 일으키지 않습니다.', 'incident를 쓰거나 latent: true로 지정합니다.'],
      en: ['this cause leads to no trouble', 'give it an incident, or latent: true'],
    }),
  latent: () =>
    say({
      ko: ['잠복 원인에는 change와 breaks가 필요합니다.', '무엇을 바꾸고 어떤 기능을 망가뜨리는지 씁니다.'],
      en: ['a latent cause needs change and breaks', 'say what was changed, and which ability that breaks'],
    }),
  oneCommand: () =>
    say({
      ko: ['명령 줄이 하나여야 합니다.', 'b# pcs status처럼 프롬프트 하나를 쓰고, 여러 명령은 ;로 잇습니다.'],
      en: ['this takes one command line', 'write one prompt, as in b# pcs status, and join commands with ;'],
    }),
  pattern: (why: string) =>
    say({
      ko: [`정규 표현식이 잘못되었습니다: ${why}`, '괄호 같은 특수 문자 앞에 \\를 씁니다.'],
      en: [`the regular expression is invalid: ${why}`, 'put \\ before brackets and other special characters'],
    }),
};
