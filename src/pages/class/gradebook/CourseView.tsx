import { useMessages } from '../../messages';
import Composer from '../composer/Composer';
import { SECRET } from '../live/secret';
import { storeCourse, useCourse } from './course';
import { bookMessages } from './messages';

export default function CourseView() {
  const words = useMessages(bookMessages);
  return (
    <>
      {SECRET && <p>{words.served}</p>}
      <Composer syllabus={useCourse()} onChange={storeCourse} />
    </>
  );
}
