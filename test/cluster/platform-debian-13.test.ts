import { describePlatform } from './platforms/suite.js';

describePlatform('debian-13');
