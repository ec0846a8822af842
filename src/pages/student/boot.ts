import './launch';
import './first-terminal';
