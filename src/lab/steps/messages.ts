import { say } from '../../text/mistake';
import type { Translated } from '../../text/translated';

/** For authors. */
export const STEPS = {
  empty: () =>
    say({
      ko: ['단계에 내용이 없습니다.', 'slides나 exercise를 씁니다.'],
      en: ['the step has nothing to do', 'give it slides, an exercise or both'],
    }),
  notAlone: () =>
    say({
      ko: [
        '단계가 있는 실습은 파일이나 링크로 열거나 나누어 줄 수 없습니다.',
        'quorate lab check로 검증한 뒤, Quorate 소스의 labs 폴더에 넣고 페이지를 빌드합니다.',
      ],
      en: [
        "a lab with steps can't be opened or handed out as a file or a link",
        "prove it with quorate lab check, put it into the labs folder of Quorate's source, and build the pages",
      ],
    }),
  needsOwnStart: (lab: string, field: string) =>
    say({
      ko: [
        `${lab} 실습은 ${field} 때문에 자신의 시작 상태에서만 할 수 있습니다.`,
        '다른 실습을 고르거나 이 단계에 goals를 직접 씁니다.',
      ],
      en: [
        `${lab} has ${field}, which needs that lab's own start`,
        'name another lab, or write the goals in this step',
      ],
    }),
  notFound: (text: string, lab: string) =>
    say({
      ko: [`${lab} 실습에 없는 내용입니다: ${text}`, '고치거나 지웁니다.'],
      en: [`${lab} has no ${text}`, 'correct it, or take it out'],
    }),
  noPackage: (name: string) =>
    say({
      ko: [`알 수 없는 패키지입니다: ${name}`, 'cluster, backstores 또는 패키지 이름을 씁니다.'],
      en: [`there is no package ${name}`, 'write cluster, backstores or the name of a package'],
    }),
  noLab: (field: string) =>
    say({
      ko: [`${field} 필드에는 lab 필드가 필요합니다.`, '가져올 실습을 lab에 쓰거나 이 필드를 지웁니다.'],
      en: [`${field} needs a lab`, 'name the lab that the exercise is taken from, or take this out'],
    }),
};

export const EARLIER_GOAL: Translated = {
  ko: '앞에서 만든 서비스가 계속 동작합니다.',
  en: 'What you built earlier goes on working.',
};

export const REBUILDS_GOAL: Translated = {
  ko: '시연에서 만든 것을 되살리지 않습니다.',
  en: "You don't bring back what the demonstration built.",
};

export const BROUGHT_BACK = {
  cluster: {
    ko: '연습문제를 시작하기 전에 만든 클러스터를 되살렸습니다.',
    en: 'A cluster from before the exercise was brought back.',
  },
  backstores: {
    ko: '연습문제를 시작하기 전에 만든 백스토어를 되살렸습니다.',
    en: 'A backstore from before the exercise was brought back.',
  },
  package: (name: string): Translated => ({
    ko: `연습문제를 시작하기 전에 ${name} 패키지를 설치한 머신을 되살렸습니다.`,
    en: `A machine was brought back on which ${name} had been installed before the exercise.`,
  }),
};

export const REBUILDS_HINT = {
  nudge: {
    ko: '스냅샷이나 백업을 복원하면 그때 있던 것이 함께 돌아옵니다.',
    en: 'A snapshot or a backup brings back whatever was there at the time.',
  },
  diagnosis: {
    ko: '되살린 것을 삭제해도 인정되지 않습니다. 복원하기 전으로 되돌리거나 처음부터 다시 시작한 뒤 직접 만듭니다.',
    en: "Deleting it again doesn't count. Undo to before you restored it, or start over, and build it yourself.",
  },
};

export const EARLIER_HINT = {
  nudge: {
    ko: '새 서비스는 기존 서비스와 노드를 함께 쓰므로 주소, 디스크, 마운트 지점, 포트가 따로 필요합니다.',
    en: 'The new service shares its nodes with the earlier ones, so it needs its own address, disk, mount point and port.',
  },
  diagnosis: {
    ko: '중지되었거나 실패한 기존 서비스를 찾아, 가져온 것을 돌려주고 다시 시작합니다. 데이터를 덮어썼다면 그 전으로 되돌립니다.',
    en: 'Find the earlier service that is stopped or has failed. Give back what it has lost, and start it again. If its data was overwritten, undo to before that.',
  },
};
