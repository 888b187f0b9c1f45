/** Tells what a cell of a roster file contains: an address, a number, a role, a label. */
import { splitName } from "./match_people.ts";

/** Returns true if the text is nothing but an e-mail address. */
export function isEmail(text: string): boolean {
  return /^[^\s@,;:<>"\p{C}]+@[^\s@,;:<>"\p{C}]+$/u.test(text);
}

/** Matches the e-mail addresses in a text, with the brackets or quotation marks around them. */
export const ADDRESSES_IN_TEXT =
  /(?<![^\s,;:<>"()[\]|])[<(["']?(?:mailto:)?([^\s@,;:<>"()[\]|]{1,100}@[^\s@,;:<>"'()[\]|]{1,200})[>)\]"']?/giu;

export function findAddresses(text: string): string[] {
  return text.includes("@") ? [...text.matchAll(ADDRESSES_IN_TEXT)].map((match) => match[1]) : [];
}

/** Returns true for an address, and for a mistyped one such as "ada(at)uni.example". */
export function resemblesEmail(text: string): boolean {
  return /@|[([ ]at[)\] ].*\.|^\S{3,}\.[a-z]{2,}$/.test(text);
}

export function resemblesStudentNumber(text: string): boolean {
  return /^#?\p{L}{0,4}-?\d{2,}(?:[-/]\d+)*\p{L}?$/u.test(text) && /\d{4}|\d{3}-\d{3}/.test(text) &&
    !/^\d{4}[-/]\d\d?(?:[-/]\d\d?)?$|^\d\d?[-/]\d\d?[-/]\d{4}$/.test(text);
}

export function resemblesName(text: string): boolean {
  return /^['’]?\p{L}[^\d@:_/]*$/u.test(text);
}

/** Returns true for an empty cell, and for what programs write instead of one. */
export function isBlank(text: string): boolean {
  return /^(?:[-–—?#]*|#?n\/a|none|null|an[oó]n[iy]m(?:ous|e|o)?)$/i.test(text) ||
    isFormulaError(text);
}

/** Returns true for what a spreadsheet shows for a failed formula, such as "#REF!" or "#BEZUG!". */
export function isFormulaError(text: string): boolean {
  return /^(?:#[¡¿]?[\p{Lu}0/_. ]+[!?]|#\p{Lu}\/\p{Lu}|#NV|#GETTING_DATA|#{3,}|NaN|-?inf|Err: ?\d{3})$/u
    .test(
      text,
    );
}

/** Returns a test for texts with one of some words. A word that ends in "*" is a prefix. */
function createWordTest(list: string): (text: string) => boolean {
  const patterns = list.trim().split(/\s*,\s*/).map((word) =>
    splitName(word).join(" ") + (word.endsWith("*") ? "\\S*" : "")
  );
  const pattern = new RegExp(`(?:^| )(?:${patterns.join("|")})(?: |$)`, "u");
  return (text) => pattern.test(splitName(text.replaceAll(",", " ")).join(" "));
}

export const isStaffRole = createWordTest(`
  teach*, instructor*, instructeur*, professor*, professeur*, profesor*, prof, lecturer*, faculty,
  staff, tutor*, tuteur*, tutrice, ta, gta, uta, taenrollment, assistant*, assistent*, asistent*,
  grader*, marker, designer*, builder, observ*, guest*, manager*, admin*, owner*, organizer*,
  organis*, organizador*, coorganizer*, coordinator*, facilitator*, mentor*, parent, guardian,
  librarian, creator, trainer*, dozent*, dozier*, lehr*, kursleit*, kursadmin*, kurstutor*,
  hilfskraft, betreuer*, gast, besitzer*, enseignant*, formateur*, gestionnaire, invité*,
  propriétaire, docent*, ayudante, gestor*, invitado*, monitor*, insegnante, leraar, lärare, lærer,
  underviser, opettaja, nauczyciel*, prowadzący, wykładowca, učitel*, vyučující, tanár, oktató,
  öğretmen, eğitmen, öğretim, dosen, giảng viên, преподавател*, учител*, ассистент*, викладач*,
  καθηγητ*, διδάσκ*, 教师, 教師, 老师, 老師, 助教, 教員, 講師, 교수*, 교사, 강사, 조교, معلم, مدرس,
  أستاذ, استاد, מורה, מרצה`);

export const isStudentRole = createWordTest(`
  student*, learner*, participant*, attendee*, member*, pupil*, trainee*, undergrad*, graduate, postgrad*,
  studier*, teilnehm*,
  schüler*, lernende*, mitglied*, kursmitglied*, étudiant*, élève*, apprenant*, membre, estudiant*,
  estudante*, alumn*, aluno*, aluna*, miembro, allievo, partecipante, leerling*, deelnemer*,
  cursist*, elev, studerande, studerende, opiskelija, uczeń, uczestnik, žák, hallgató, tanuló,
  öğrenci, mahasiswa, siswa, sinh viên, студент*, учащ*, ученик*, слушател*, φοιτητ*, μαθητ*, 学生,
  學生, 受講者, 履修者, 학생, 학습자, طالب, طالبة, دانشجو, סטודנט*, תלמיד*`);

/** Returns true for the role that Microsoft Teams gives to everyone in a meeting by default. */
export const isPresenterRole = createWordTest(`
  presenter, referent*, moderator*, moderador*, présentateur, presentador*, presentator,
  apresentador*, relatore, prezenter, выступающий, 発表者, 演示者`);

/** Returns true for the status of a person who has left the course, or is not in it yet. */
export const isInactiveStatus = createWordTest(`
  drop*, withdr*, suspend*, inactive, unenroll*, not enrolled, not current, deleted, removed,
  cancel*, waitlist*, wait list*, waiting, abgemeldet, storniert, inaktiv, gesperrt, warteliste,
  exmatrikuliert, désinscrit*, inactif, inactivo, inativo, baja, sospeso, uitgeschreven, отчислен*`);

const SUMMARY_WORDS = new Set(splitName(`
  total totals totale totaal totalt totaux subtotal sum average averages avg mean median maximum
  minimum count date points possible stdev deviation summe gesamt gesamtsumme gesamtpunktzahl
  insgesamt
  durchschnitt gesamtdurchschnitt mittelwert anzahl datum punkte somme moyenne promedio media suma
  fecha puntos soma somma data pontos punti gemiddelde summa yhteensä keskiarvo razem średnia celkem
  průměr összesen átlag toplam ortalama jumlah итого всего среднее разом σύνολο 合计 总计 合計 平均
  平均分 합계 평균 المجموع`));
const SUMMARY_FILLERS = new Set(splitName(`
  class course group overall grand standard std score grade of number students participants
  people teilnehmer studierende général générale general de la classe clase du groupe da del turma curso klasse`));

/** Returns true for the label of a row that sums up other rows, such as "Class average". */
export function isSummaryLabel(text: string): boolean {
  const words = splitName(text).filter((word) => !/^\d+$/.test(word));
  return /^(?:\d+|max\.?|min\.?) (?:students|participants|people|rows|points|score|punkte)\b/i.test(
    text,
  ) || words.some((word) => SUMMARY_WORDS.has(word)) &&
      words.every((word) => SUMMARY_WORDS.has(word) || SUMMARY_FILLERS.has(word));
}

/** Returns true for a summary's label that could also be somebody's name. */
export const isAlsoName = createWordTest("sum, suma, summa, soma, somma, mean, media, data, date");

const TEST_STUDENT_NAMES = new Set(
  `test student, demo student, sample student, teststudent, testteilnehmer, test teilnehmer,
  étudiant test, estudiante de prueba, alumno de prueba, aluno de teste, aluno teste,
  studente di prova, testcursist, тестовый студент`.split(",").map(sortWords),
);

/** Returns true for a name that learning platforms give to their test student. */
export function isTestStudentName(name: string): boolean {
  return TEST_STUDENT_NAMES.has(sortWords(name));
}

/** Returns true for the marks of test accounts in Blackboard and Brightspace. */
export function isTestAccountMark(text: string): boolean {
  return /_previewuser\b|\bzz(?:demo|student)\b/i.test(text);
}

function sortWords(name: string): string {
  return splitName(name).sort().join(" ");
}
