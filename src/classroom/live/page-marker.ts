/** The name of a meta element that a class server adds to the student's page. On other hosts, the page asks for no exams. */
export const CLASS_SERVER_META = 'quorate-class-server';
