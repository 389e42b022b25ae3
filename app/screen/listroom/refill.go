package listroom

import (
	"reflect"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
)

// Resumed builds the form again if the room has changed. Safety checks are saved together, so an old date would go back.
func (s *screen) Resumed() {
	if !s.ready || s.room == nil || s.saving {
		return
	}
	ui.Load(s.desk.Work(), &s.read, s.get, func(k pageData, err error) {
		if err == nil && !s.saving && !reflect.DeepEqual(answersOf(k.room, k.homes), answersOf(s.room, s.homes)) {
			s.refill(k)
		}
	})
}

func (s *screen) refill(k pageData) {
	was, entered, folds, photos := s.was, s.gather(), s.folds, s.steps[stepPhotos].(*photosStep)
	if s.begin(k); !s.ready {
		return
	}
	s.steps[stepPhotos].(*photosStep).keepUnsaved(photos)
	s.a = s.was.withEdits(was, entered)
	s.contact.Phone, s.contact.Email = s.a.Phone, s.a.Email // or they would replace what was typed
	for i, st := range s.steps {
		st.write(&s.a)
		if folds[i] != nil && folds[i].IsOpen() {
			s.openStep(i)
		}
	}
	s.contact = k.contact
	s.arrange()
	s.desk.Toast(parts.RefillNotice, nil)
}

// withEdits returns the stored answers with those that the user had changed.
func (a *answers) withEdits(was, entered answers) answers {
	all := *a
	copyEdits(reflect.ValueOf(&all).Elem(), reflect.ValueOf(was), reflect.ValueOf(entered))
	all.Features = mergeBits(a.Features, was.Features, entered.Features)
	all.Included = mergeBits(a.Included, was.Included, entered.Included)
	all.Languages = parts.MergeLists(a.Languages, was.Languages, entered.Languages)
	all.Photos = parts.MergeLists(a.Photos, was.Photos, entered.Photos)
	return all
}

func copyEdits(to, was, entered reflect.Value) {
	switch {
	case reflect.DeepEqual(was.Interface(), entered.Interface()):
	case to.Kind() == reflect.Struct:
		for i := range to.NumField() {
			copyEdits(to.Field(i), was.Field(i), entered.Field(i))
		}
	default:
		to.Set(entered)
	}
}

func mergeBits[T ~uint16 | ~uint32](stored, was, entered T) T {
	changed := was ^ entered
	return stored&^changed | entered&changed
}
