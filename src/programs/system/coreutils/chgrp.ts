import { changeOwnership } from './ownership';

export const chgrp = changeOwnership(true);
