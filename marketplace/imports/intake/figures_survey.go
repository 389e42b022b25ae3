package intake

import (
	"fmt"

	"settle.example/settle/marketplace/progress"
)

// addSurvey refuses different results for the parts of one group, because percentages cannot be added up.
func addSurvey(y *progress.Year, read progress.Year) error {
	for key, tenths := range read.Survey {
		if earlier, given := y.Survey[key]; given && earlier != tenths {
			return invalid("An earlier row for the same group has different survey results. Enter the whole group’s results on one row.")
		}
	}
	if y.Source == "" || len(read.Survey) > 0 {
		y.AddSurvey(read)
	}
	return nil
}

// dropRepeatedSurvey reads results that were copied down every row as the whole trust's. One match can be chance.
func (r *figureReader) dropRepeatedSurvey(y *progress.Year) {
	once := map[string]int{}
	for _, g := range progress.Groups {
		for _, q := range progress.SurveyQuestions {
			tenths, given := y.Result(g.Key, q.Key)
			key := progress.SurveyKey(progress.AllStaff, q.Key)
			if earlier, seen := once[key]; given && seen && earlier != tenths {
				return
			}
			if given {
				once[key] = tenths
			}
		}
	}
	if len(y.Survey) > len(once)+1 {
		y.Survey = once
		r.notes = append(r.notes, fmt.Sprintf("The survey results for %d are the same for each group, so Settle has read them as those of all staff.", y.Year))
	}
}
