import { describePlatform } from './platforms/suite.js';

describePlatform('kafka-4');
