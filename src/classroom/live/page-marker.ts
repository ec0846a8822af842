/** The name of a meta element that a class server adds to the student's and the instructor's page. On other hosts, they ask for no class. */
export const CLASS_SERVER_META = 'quorate-class-server';
