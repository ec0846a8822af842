import { say } from '../../text/mistake';

export const MISTAKES = {
  missing: () =>
    say({
      ko: ['과정 파일이 없습니다', 'course.yaml이나 그 파일이 들어 있는 zip을 고르십시오'],
      en: ['there is no course file', 'choose course.yaml, or a zip that contains it'],
    }),
  empty: () =>
    say({
      ko: ['파일이 비어 있습니다', 'title과 days를 적으십시오'],
      en: ['the file is empty', 'write a title and a list of days'],
    }),
  noLab: (name: string) =>
    say({
      ko: [
        `내장 실습에도 과정의 폴더에도 없는 실습입니다: ${name}`,
        `실습을 labs/${name}/에 넣고 course.yaml과 함께 zip으로 묶으십시오`,
      ],
      en: [
        `${name} is neither a built-in lab nor a folder of this course`,
        `put the lab into labs/${name}/, and zip it with course.yaml`,
      ],
    }),
  labTwice: (id: string) =>
    say({
      ko: [`이미 과정에 있는 실습입니다: ${id}`, '실습마다 성적이 하나이므로 한 번만 넣으십시오'],
      en: [`the lab ${id} is already in the course`, 'list it once, since each lab has one grade'],
    }),
  drillsTwice: () =>
    say({
      ko: ['같은 드릴 세트가 이미 과정에 있습니다', 'seed: 2처럼 다른 seed를 지정하십시오'],
      en: ['the same drill set is already in the course', 'give it another seed, such as seed: 2'],
    }),
};
