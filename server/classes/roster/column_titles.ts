/** Fields that a column of a roster can contain. */
export type RosterField =
  | "name"
  | "firstName"
  | "middleName"
  | "lastName"
  | "secondLastName"
  | "email"
  | "studentNumber"
  | "section"
  | "role"
  | "status";

/** Column index of each field, from 0. Leaves out fields that the file does not have. */
export type RosterColumns = Partial<Readonly<Record<RosterField, number>>>;

/**
 * Known column titles by field, the most specific first. They come from Canvas, Moodle, Blackboard,
 * Brightspace, ILIAS and campus systems, in several languages. Case, accents, spaces and
 * punctuation do not matter: see `columnTitleKey`.
 */
const TITLES_BY_FIELD: Readonly<Record<Exclude<RosterField, "section">, string>> = {
  name: `full name, student name, display name, name, student, learner, participant, teilnehmer,
    vollständiger name, nom complet, nom et prénom, nombre completo, nome completo, nombre y apellidos,
    volledige naam, fullt namn, fullt navn, nom, nombre, nome, naam, namn, navn, nimi, imię i nazwisko,
    jméno a příjmení, ad soyad, ФИО, 氏名, 名前, 姓名, 성명, 이름, names, students, attendee, member,
    prénom nom, nom prénom, apellidos y nombre, apellidos y nombres, nominativo, alumno, estudiante,
    aluno, étudiant, studente, nazwisko i imię, adı soyadı, név, nama, nama lengkap, họ và tên, họ tên,
    ПІБ, ονοματεπώνυμο, الاسم الكامل, الاسم, نام, שם מלא, שם, नाम, ชื่อ`,
  firstName: `first name, given name, forename, first names, given names, first name of student,
    vorname, vornamen, rufname, prénom, prénoms, nombre de pila, nombres, nome próprio, primeiro nome,
    voornaam, roepnaam, förnamn, fornavn, etunimi, eesnimi, imię, jméno, křestní jméno, meno, keresztnév, utónév,
    prenume, ime, ad, adı, όνομα, имя, ім'я, 名, 名字, first, given, fname,
    nama depan, tên, vardas, vārds, الاسم الأول, שם פרטי, preferred name`,
  middleName: `middle name, middle names, middle, middle initial, additional name, weitere vornamen,
    zweiter vorname, namenszusatz, tussenvoegsel, tussenvoegsels, voorvoegsel, voorvoegsels,
    deuxième prénom, segundo nombre, nome do meio, drugie imię, mellannamn, отчество, по батькові`,
  lastName:
    `last name, surname, family name, last names, family name of student, nachname, familienname,
    zuname, nom de famille, apellido, apellidos, apellido(s), primer apellido, cognome, apelido, sobrenome,
    achternaam, efternamn, etternavn, efternavn, sukunimi, perekonnanimi, nazwisko, příjmení, priezvisko,
    vezetéknév, nume, prezime, priimek, soyad, soyadı, επώνυμο, фамилия, прізвище, 姓, 姓氏,
    last, family, lname, apellido paterno, apellido 1, cognoms, nom d'usage, nama belakang, họ, pavardė,
    uzvārds, 성, اسم العائلة, الاسم الأخير, نام خانوادگی, שם משפחה`,
  secondLastName:
    `second last name, second surname, segundo apellido, apellido materno, apellido 2`,
  email: `email address, email, mail, mail address, university email, student email, primary email,
    email adresse, mailadresse, adresse email, adresse e-mail, adresse mail, adresse de courriel, courriel,
    correo electrónico, correo, dirección de correo, dirección email, indirizzo email, endereço de email,
    endereço de e-mail, e-mailadres, e-postadress, e-postadresse, e-post, sähköposti, sähköpostiosoite,
    adres email, adres e-mail, e-mailová adresa, e-mail cím, e-posta, e-posta adresi, email of student,
    адрес электронной почты, электронная почта, メールアドレス, 电子邮件, 이메일,
    email 1 value, 邮箱, 电子邮箱, 電子郵件, メール, 이메일 주소, почта, електронна пошта,
    البريد الإلكتروني, ایمیل, דוא"ל`,
  studentNumber:
    `student number, student no, student nr, student id, student id number, sis user id, sis id,
    orgdefinedid, org defined id, matriculation number, registration number, enrolment number,
    enrollment number, matrikelnummer, matrikel-nr, matrikelnr, matr.-nr., matr.nr, matrikel,
    matriculation, numéro d'étudiant, numéro étudiant, n° étudiant, matricule, número de estudiante,
    número de matrícula, matrícula, expediente, matricola, numero di matricola, studentnummer,
    numer albumu, nr albumu, opiskelijanumero, öğrenci no, university id, campus id, id number, idnumber,
    id-nummer, numéro d'identification, número de id, número de identificación, número de identificação,
    numero id, 学籍番号, 学号, 학번, 学生番号, 學號, roll number, roll no, matric no, matric number, mtknr,
    code étudiant, nim, mssv, neptun kód, učo, öğrenci numarası, номер студенческого билета,
    номер зачетной книжки, индивидуальный номер, αριθμός μητρώου, الرقم الجامعي, شماره دانشجویی,
    sid, id, number, nummer, numéro, no, nr`,
  role:
    `role, roles, course role, role name, user role, user type, member type, enrollment type, rolle,
    rollen, rolle/status, rol, ruolo, ruoli, papel, papéis, função, rola, rooli, roll, szerep, роль,
    роли, ρόλος, 角色, 役割, ロール, 역할, الدور, תפקיד`,
  status: `enrollment status, enrolment status, registration status, status, statut, estado, stato,
    статус`,
};

/** Titles that mean the first or last name if another column contains the other part. */
const PARTIAL_NAME_KEYS = toKeys(
  "name, nom, nombre, nome, naam, namn, navn, nimi, név, nama, 이름, 名前, الاسم, نام, שם",
);

/** Titles that lists use both for student numbers and for counting their rows. */
const VAGUE_NUMBER_KEYS = toKeys("id, number, nummer, numéro, no, nr");

/** Matches what forms and campus systems add to a title, as in "What is your name? (required)". */
const TITLE_FILLERS =
  /\(.*?\)|\[.*?\]|\b(?:what is|what's|please|enter|your|legal|official|primary|university|school|campus|student(?:['’]s)?|user|participant|of|the|dein|deine|ihr|ihre|votre|del? (?:alumno|estudiante)|do aluno)\b|\d+$/gi;

const FIELDS = Object.keys(TITLES_BY_FIELD) as (keyof typeof TITLES_BY_FIELD)[];

/** Field of each known title, and the title's position in its list. */
const MEANING_BY_KEY = new Map(
  FIELDS.flatMap((field) =>
    [...toKeys(TITLES_BY_FIELD[field])].map((key, rank) => [key, { field, key, rank }] as const)
  ),
);

function toKeys(titles: string): Set<string> {
  return new Set(titles.split(",").map(columnTitleKey));
}

/** Normalizes a title, so that "E-Mail-Adresse" and "e-mail adresse" are equal. */
export function columnTitleKey(title: string): string {
  return title.normalize("NFKD").toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}

/** Returns true for a known column title. */
export function isColumnTitle(text: string): boolean {
  return MEANING_BY_KEY.has(columnTitleKey(text));
}

export function isVagueNumberTitle(title: string): boolean {
  return VAGUE_NUMBER_KEYS.has(findMeaning(title)?.key ?? "");
}

/** Returns true for the title of a column with logins, which may or may not be addresses. */
export function isLoginTitle(title: string): boolean {
  return /login|user ?name|benutzername|anmelde|sesión|connexion|identifiant/i.test(title) &&
    !/mail/i.test(title);
}

/** Returns true for the title of a column that may contain a name or a part of one. */
export function isNameTitle(title: string): boolean {
  const field = findMeaning(title)?.field;
  if (field !== undefined) return /name/i.test(field);
  return /name|\bnom\b|naam|apellido|suffix/i.test(title) &&
    !/user|benutzer|login|anmelde|utilisateur|gebruiker|group|gruppe|course|kurs|section|team|file|organi|display/i
      .test(title);
}

/** Titles of columns that sort people into groups. Their cells may look like names. */
const GROUPING_WORDS = new Set(
  `section, sections, group, groups, grouping, team, lab, tutorial, seminar, class, course, cohort,
  program, programme, major, degree, department, faculty, school, college, campus, level, year, term,
  semester, city, country, gender, pronouns, language, institution, comment, comments, note, notes,
  tutor, ta, teacher, instructor, advisor, adviser, supervisor, parent, guardian,
  gruppe, gruppen, übungsgruppe, kurs, klasse, studiengang, abteilung, groupe, groupes, classe,
  cours, filière, grupo, grupos, sección, curso, carrera, turma, gruppo, corso, groep, grupp, grupa,
  группа, 班级, クラス`.split(",").map(columnTitleKey),
);

/** Returns true for a title such as "Section" or "Team name", whose column does not name the person. */
export function isGroupingTitle(title: string): boolean {
  return findMeaning(title) === undefined &&
    title.split(/[^\p{L}\p{M}]+/u).some((word) => GROUPING_WORDS.has(columnTitleKey(word)));
}

/** Added to the rank of a title that is known only in part, so that exact titles win. */
const INEXACT_RANK = 1_000;

function findMeaning(title: string): { field: RosterField; key: string; rank: number } | undefined {
  const lookUp = (text: string) => MEANING_BY_KEY.get(columnTitleKey(text));
  const exact = lookUp(title);
  if (exact !== undefined) return exact;
  // A title can name both parts of a name, as in "Last name, First name", or be in two languages.
  const parts = title.replace(/\(.*?\)/g, "").split(/[,/&+|]| (?:and|und|et|y|e|en) /i)
    .map((part) => lookUp(part) ?? lookUp(part.trim().replace(TITLE_FILLERS, "")));
  const fields = new Set(parts.map((part) => part?.field));
  const isFullName = fields.has("firstName") && (fields.has("lastName") || fields.has("name")) ||
    fields.has("lastName") && fields.has("name");
  if (isFullName) return { field: "name", key: "fullname", rank: INEXACT_RANK };
  const part = parts.find((each) => each !== undefined);
  // "User ID" and the like are a platform's own numbers.
  if (VAGUE_NUMBER_KEYS.has(part?.key ?? "") && !/student/i.test(title)) return undefined;
  return part && { ...part, rank: part.rank + INEXACT_RANK };
}

/** Returns the number of different fields that the cells of a row are titles of. */
export function countTitles(cells: readonly string[]): number {
  // Digits are left out, so that a person called "Student 1" is no title.
  const meanings = cells.filter((cell) =>
    /\p{L}/u.test(cell) && (isColumnTitle(cell) || !/\d/.test(cell))
  )
    .map(findMeaning).filter((meaning) => meaning !== undefined);
  return new Set(meanings.map(({ field }) => field)).size;
}

/**
 * Finds the column of each field by its title. Leaves out fields without a column.
 *
 * @param fits returns false if a column's content rules a field out.
 */
export function findColumnsByTitle(
  titles: readonly string[],
  fits: (field: RosterField, column: number) => boolean,
): RosterColumns {
  const meanings = titles.map(findMeaning);
  const rankOf = (column: number) =>
    meanings[column]!.rank + (isVagueNumberTitle(titles[column]) ? 2 * INEXACT_RANK : 0);
  const columns: Partial<Record<RosterField, number>> = {};
  meanings.forEach((meaning, column) => {
    if (meaning === undefined || !fits(meaning.field, column)) return;
    const rival = columns[meaning.field];
    if (rival === undefined || rankOf(column) < rankOf(rival)) columns[meaning.field] = column;
  });
  const {
    name,
    firstName,
    middleName: _middle,
    lastName,
    secondLastName: _second,
    ...otherFields
  } = columns;
  const { name: _name, ...withoutFullName } = columns;
  if (name === undefined) return columns;
  if (firstName !== undefined && lastName !== undefined) return withoutFullName;
  const hasOtherPart = (firstName ?? lastName) !== undefined &&
    meanings[firstName ?? -1]?.key !== "preferredname";
  return hasOtherPart && PARTIAL_NAME_KEYS.has(meanings[name]!.key)
    ? { ...withoutFullName, firstName: firstName ?? name, lastName: lastName ?? name }
    : { name, ...otherFields };
}
